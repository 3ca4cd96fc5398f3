package io.barnabas.simulation.disk;

import io.barnabas.common.files.Inode;
import io.barnabas.common.record.RecordBatch;
import io.barnabas.storage.encryption.KeyWrap;
import io.barnabas.storage.encryption.SegmentKey;
import io.barnabas.storage.encryption.TopicKeyFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** Reads the file of a segment for the checker, without the broker's channel and its keys in memory. */
public final class SegmentBytes {
    private static final byte[] MAGIC = {(byte) 0x89, 'B', 'A', 'R', 'N', 'A', 'B', 0};
    private static final int CHECKSUM_AT = SegmentKey.HEADER_BYTES - Integer.BYTES;

    private SegmentBytes() {}

    /** Whether it has the name of a segment, also of one that is being replaced or deleted. */
    public static boolean isSegment(Inode file) {
        return file.name().contains(".log");
    }

    /** Whether the file is no more than the beginning of a header. */
    public static boolean isPartOfHeader(Inode file) {
        int length = Math.min(file.size(), MAGIC.length);
        return file.size() < SegmentKey.HEADER_BYTES
                && Arrays.equals(file.content().array(), 0, length, MAGIC, 0, length);
    }

    /** Whether the file begins with an intact header. */
    public static boolean isEncrypted(Inode file) {
        byte[] bytes = file.content().array();
        if (file.size() < SegmentKey.HEADER_BYTES || !Arrays.equals(bytes, 0, MAGIC.length, MAGIC, 0, MAGIC.length)) {
            return false;
        }
        CRC32C checksum = new CRC32C();
        checksum.update(bytes, 0, CHECKSUM_AT);
        return file.content().getInt(CHECKSUM_AT) == (int) checksum.getValue();
    }

    /** The lines of the key file in a partition's directory: version, master key, wrapped key and older keys. Empty without that file. */
    public static List<String> keyFile(Inode directory) {
        return text(directory.children().get(TopicKeyFile.NAME)).lines().toList();
    }

    /** One character per byte; empty for null. */
    public static String text(Inode file) {
        return file == null ? "" : new String(file.content().array(), 0, file.size(), StandardCharsets.ISO_8859_1);
    }

    /** The key of an encrypted file. Empty if the key file in its directory does not unwrap it. */
    public static Optional<byte[]> key(Inode file) {
        List<String> lines = keyFile(file.parent());
        if (lines.size() < 3) {
            return Optional.empty();
        }
        byte[] topicKey = SimMasterKey.keyIn(lines.get(2));
        byte[] wrapped = Arrays.copyOfRange(file.content().array(), MAGIC.length, CHECKSUM_AT);
        return KeyWrap.unwrap(topicKey, wrapped).or(() -> lines.stream()
                .skip(3)
                .flatMap(line -> KeyWrap.unwrap(topicKey, line).stream())
                .flatMap(older -> KeyWrap.unwrap(older, wrapped).stream())
                .findFirst());
    }

    /** The batches from a position of the plaintext on, up to the first damaged one. An encrypted file without its key has none. */
    public static List<StoredBatch> batches(Inode file, int from) {
        ByteBuffer content = isEncrypted(file)
                ? ByteBuffer.wrap(key(file).map(key -> decrypt(file, key)).orElse(new byte[0]))
                : file.content();
        List<StoredBatch> batches = new ArrayList<>();
        for (int position = from; content.limit() - position >= RecordBatch.LOG_OVERHEAD; ) {
            int length = content.getInt(position + Long.BYTES);
            if (length < RecordBatch.RECORD_BATCH_OVERHEAD - RecordBatch.LOG_OVERHEAD
                    || length > content.limit() - position - RecordBatch.LOG_OVERHEAD
                    || content.get(position + RecordBatch.LOG_OVERHEAD + Integer.BYTES) != RecordBatch.MAGIC_VALUE_V2) {
                break;
            }
            RecordBatch batch = new RecordBatch(content, position);
            if (!batch.isValid()) {
                break;
            }
            batches.add(StoredBatch.of(batch));
            position += RecordBatch.LOG_OVERHEAD + length;
        }
        return batches;
    }

    private static byte[] decrypt(Inode file, byte[] key) {
        try {
            Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
            cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(key, "AES"), new IvParameterSpec(new byte[16]));
            return cipher.doFinal(
                    file.content().array(), SegmentKey.HEADER_BYTES, file.size() - SegmentKey.HEADER_BYTES);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Every JDK has AES-CTR", e);
        }
    }
}
