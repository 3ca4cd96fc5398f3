package io.barnabas.storage.encryption;

import io.barnabas.common.NewerFormatException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * The key of one {@code .log} file, which is encrypted by position with AES-256-CTR. Two plaintexts at the same position would reveal each
 * other. So only the process that has made the key can write with it, and only behind everything that it has tried to write before.
 *
 * <p>The file begins with a header: a magic number, the wrapped key, and a CRC-32C of both. With the checksum, a wrong key can be told
 * from a header that a power failure has torn. Such a file counts as a plain one that is damaged from its first byte.
 */
public final class SegmentKey {
    /**
     * The first eight bytes of an encrypted file. They are negative as the offset of a batch, so no plain segment begins with them. After
     * the first byte come "BARNAB" and a version.
     */
    private static final long MAGIC = 0x89_42_41_52_4E_41_42_00L;

    /** The size of the header, by which the file is larger than its segment. */
    public static final int HEADER_BYTES = Long.BYTES + KeyWrap.WRAPPED_BYTES + Integer.BYTES;

    private static final String FLIPPED_VERSION =
            " But its checksum is that of version 0, so its eighth byte is probably"
                    + " damaged. Setting that byte to 0 repairs it.";

    private static final int BLOCK_BYTES = 16;
    /** The most bytes for one call of the cipher. The JIT compiles the cipher early only if it is called often. */
    private static final int PIECE_BYTES = 16 * 1024;

    private static final ThreadLocal<Workspace> WORKSPACES = ThreadLocal.withInitial(Workspace::new);

    private final SecretKeySpec key;
    /** The topic key that has wrapped it. */
    private final byte[] wrapper;

    private volatile long unusedFrom;

    /** One thread's cipher and buffers. The JDK's cipher is fastest between two arrays. */
    private static final class Workspace {
        final byte[] in = new byte[PIECE_BYTES];
        final byte[] out = new byte[PIECE_BYTES];
        final Cipher cipher;

        Workspace() {
            try {
                cipher = Cipher.getInstance("AES/CTR/NoPadding");
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException("Every JDK has AES-CTR", e);
            }
        }
    }

    private SegmentKey(byte[] key, byte[] wrapper, long unusedFrom) {
        this.wrapper = wrapper;
        this.key = new SecretKeySpec(key, "AES");
        this.unusedFrom = unusedFrom;
    }

    /** Makes a key, and writes the header into an empty file. Flushing any record flushes the header too. */
    public static SegmentKey create(FileChannel file, TopicKey topicKey) throws IOException {
        byte[] key = topicKey.newSegmentKey();
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES).putLong(MAGIC).put(topicKey.wrap(key));
        header.putInt(checksum(header.array())).flip();
        while (header.hasRemaining()) {
            file.write(header, header.position());
        }
        return new SegmentKey(key, topicKey.present(), 0);
    }

    /**
     * Reads the header.
     *
     * @param name the file's path, for the error message
     * @param topicKey the key of the file's directory, if there is one
     * @return null if the file is not encrypted
     * @throws KeyUnavailableException if it is, but not with this key, or in a newer format
     */
    public static @Nullable SegmentKey read(FileChannel file, Path name, @Nullable TopicKey topicKey)
            throws IOException {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
        int count = 0;
        while (header.hasRemaining() && count >= 0) {
            count = file.read(header, header.position());
        }
        // Before the size and the checksum, which a newer header may have elsewhere. A torn header has zeros, not a
        // version.
        long version = header.getLong(0) ^ MAGIC;
        int end = HEADER_BYTES - Integer.BYTES;
        if (version > 0 && version <= 0xff) {
            NewerFormatException newer = new NewerFormatException(name, version);
            boolean isFlipped =
                    header.getInt(end) == checksum(header.putLong(0, MAGIC).array());
            throw new KeyUnavailableException(newer.getMessage() + (isFlipped ? FLIPPED_VERSION : ""), newer);
        }
        if (header.hasRemaining() || version != 0 || header.getInt(end) != checksum(header.array())) {
            return null;
        }
        Path keyFile = name.resolveSibling(TopicKeyFile.NAME);
        if (topicKey == null) {
            throw new KeyUnavailableException(name + " is encrypted, but its key " + keyFile + " is missing.");
        }
        byte[] wrapped = Arrays.copyOfRange(header.array(), Long.BYTES, end);
        byte[] wrapper = topicKey.wrapperOf(wrapped)
                .orElseThrow(() -> new KeyUnavailableException(
                        name + " is encrypted with another key than that in " + keyFile + "."));
        return new SegmentKey(KeyWrap.unwrap(wrapper, wrapped).orElseThrow(), wrapper, Long.MAX_VALUE);
    }

    /**
     * Opens a file and reads its header. Returns null if the file is not encrypted.
     *
     * @throws KeyUnavailableException if it is encrypted, but not with this key
     */
    public static @Nullable SegmentKey read(Path name, @Nullable TopicKey topicKey) throws IOException {
        try (FileChannel file = FileChannel.open(name, StandardOpenOption.READ)) {
            return read(file, name, topicKey);
        }
    }

    private static int checksum(byte[] header) {
        CRC32C crc = new CRC32C();
        crc.update(header, 0, HEADER_BYTES - Integer.BYTES);
        return (int) crc.getValue();
    }

    /** The plaintext of the file, without its header. Closing one channel closes the other. */
    public FileChannel open(FileChannel file) {
        return new EncryptedChannel(file, HEADER_BYTES, new EncryptedChannel.Keystream() {
            @Override
            public void reserve(long position, int bytes) {
                if (!mayWriteAt(position)) {
                    throw new IllegalStateException(
                            "Position " + position + " of a segment was used before under this key");
                }
                unusedFrom = position + bytes;
            }

            @Override
            public void apply(long position, ByteBuffer from, ByteBuffer to) {
                crypt(position, from, to);
            }
        });
    }

    public boolean mayWriteAt(long position) {
        return position >= unusedFrom;
    }

    /** Whether it is wrapped by the key for new segments, and not by an older one. */
    public boolean isUnder(TopicKey topicKey) {
        return Arrays.equals(wrapper, topicKey.present());
    }

    /** The topic key with only those older keys that these segments need. It is the same object if they need all. */
    public static TopicKey neededOf(TopicKey topicKey, List<SegmentKey> segments) {
        return topicKey.retaining(older -> segments.stream().anyMatch(each -> Arrays.equals(each.wrapper, older)));
    }

    private void crypt(long position, ByteBuffer from, ByteBuffer to) {
        Workspace space = WORKSPACES.get();
        byte[] counter = ByteBuffer.allocate(BLOCK_BYTES)
                .putLong(Long.BYTES, position / BLOCK_BYTES)
                .array();
        try {
            space.cipher.init(Cipher.ENCRYPT_MODE, key, new IvParameterSpec(counter));
            space.cipher.update(space.in, 0, (int) (position % BLOCK_BYTES), space.out, 0);
            while (from.hasRemaining()) {
                int length = Math.min(PIECE_BYTES, from.remaining());
                from.get(space.in, 0, length);
                if (space.cipher.update(space.in, 0, length, space.out, 0) != length) {
                    throw new IllegalStateException(space.cipher.getProvider() + " holds bytes back in AES-CTR");
                }
                to.put(space.out, 0, length);
            }
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("AES-CTR refuses a key of 256 bits", e);
        }
    }
}
