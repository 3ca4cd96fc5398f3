package io.barnabas.storage.encryption;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.barnabas.common.Time;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SegmentKeyTest {
    private final Random random = new Random(1);
    private final Keyring ring = new Keyring(new FakeMasterKey(), random, Time.SYSTEM);
    private final TopicKey topicKey = ring.forNewLog("t");
    private Path path;
    private FileChannel file;
    private FileChannel plain;

    @BeforeEach
    void create(@TempDir Path directory) throws IOException {
        path = directory.resolve("0.log");
        file = FileChannel.open(path, CREATE, READ, WRITE);
        plain = SegmentKey.create(file, topicKey).open(file);
    }

    @AfterEach
    void close() throws IOException {
        plain.close();
    }

    /** In pieces of all sizes, alone and several at once. */
    private byte[] write(int length) throws IOException {
        byte[] content = new byte[length];
        random.nextBytes(content);
        ByteBuffer source = ByteBuffer.allocateDirect(length).put(content).flip();
        for (int at = 0; at < length; ) {
            int first = Math.min(length - at, random.nextInt(random.nextBoolean() ? 40 : 300_000));
            ByteBuffer[] pieces = {source.slice(at, first), source.slice(at + first, Math.min(length - at - first, 7))};
            at += (int)
                    (random.nextBoolean()
                            ? plain.write(pieces[0], at)
                            : plain.position(at).write(pieces));
        }
        assertEquals(ByteBuffer.wrap(content), source);
        return content;
    }

    @Test
    void shouldWriteOneStreamOfAesCtrBehindTheHeader() throws Exception {
        byte[] content = write(1_000_000);

        byte[] stored = Files.readAllBytes(path);
        byte[] key = KeyWrap.unwrap(topicKey.present(), Arrays.copyOfRange(stored, 8, 68))
                .orElseThrow();
        Cipher cipher = Cipher.getInstance("AES/CTR/NoPadding");
        cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(key, "AES"), new IvParameterSpec(new byte[16]));
        assertArrayEquals(content, cipher.doFinal(stored, 72, stored.length - 72));
        assertEquals(content.length, plain.size());
    }

    @Test
    void shouldReadAtAnyPosition() throws IOException {
        byte[] content = write(100_000);
        FileChannel reopened = SegmentKey.read(path, topicKey).open(file);

        for (int i = 0; i < 200; i++) {
            int at = random.nextInt(content.length);
            ByteBuffer target =
                    (i % 2 == 0 ? ByteBuffer.allocate(40_000) : ByteBuffer.allocateDirect(40_000)).position(3);
            int read = reopened.read(target, at);
            assertEquals(ByteBuffer.wrap(content, at, read), target.flip().position(3));
        }
    }

    @Test
    void shouldNeverWriteAPositionTwice() throws IOException {
        write(100);
        plain.truncate(50);

        assertThrows(IllegalStateException.class, () -> plain.write(ByteBuffer.allocate(1), 50));
        // A crash, or a restored snapshot of the disk, may have taken bytes away.
        assertFalse(SegmentKey.read(path, topicKey).mayWriteAt(1_000));
    }

    @Test
    void shouldTellAWrongKeyFromATornHeader() throws IOException {
        assertThrows(KeyUnavailableException.class, () -> SegmentKey.read(path, ring.forNewLog("other")));
        assertThrows(KeyUnavailableException.class, () -> SegmentKey.read(path, null));

        file.write(ByteBuffer.allocate(20), 30);
        assertNull(SegmentKey.read(path, topicKey));
        file.truncate(10);
        assertNull(SegmentKey.read(path, topicKey));
    }
}
