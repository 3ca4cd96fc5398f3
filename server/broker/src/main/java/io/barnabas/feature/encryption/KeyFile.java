package io.barnabas.feature.encryption;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;

import io.barnabas.common.concurrent.ThreadRules;
import io.barnabas.storage.encryption.KeyUnavailableException;
import io.barnabas.storage.encryption.KeyWrap;
import io.barnabas.storage.encryption.MasterKey;
import io.barnabas.storage.file.PlatformFiles;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Master keys in a text file: one AES-256 key in Base64 per line, the newest last. A comment begins with {@code #}. The file is read for
 * each call, so a new key needs no restart.
 */
public final class KeyFile implements MasterKey {
    private static final String HEADER =
            """
            # Master keys of Barnabas. The last one is the newest. Encrypted topics cannot be read without them.
            # Keep a copy, but not with copies of the log directories.
            """;
    private static final int NAME_BYTES = 4;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Path file;
    private final SecretFile secrets;

    public KeyFile(Path file) {
        this.file = file;
        this.secrets = new SecretFile(file);
    }

    /**
     * Creates a file with one key, which only its owner may read. It is on the device when this returns.
     *
     * @return the name of the key
     * @throws FileAlreadyExistsException if the file exists
     */
    public static String create(Path file) throws IOException {
        createPrivate(file);
        String name;
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            name = writeWithNewKey(channel, HEADER);
        } catch (IOException e) {
            Files.deleteIfExists(file);
            throw e;
        }
        PlatformFiles.flushDirectory(requireNonNull(file.toAbsolutePath().getParent()));
        return name;
    }

    /**
     * Adds a key in one step. The file keeps its owner, group and mode, and is on the device when this returns.
     *
     * @return the name of the key
     * @throws IOException also if the file is missing or no key file
     */
    public static String addKey(Path file) throws IOException {
        parse(file, SecretFile.read(file));
        Path target = file.toRealPath();
        // The copy is also a lock. Without one, the second of two commands would remove the key of the first.
        Path copy = target.resolveSibling(target.getFileName() + ".tmp");
        try {
            createPrivate(copy);
        } catch (FileAlreadyExistsException e) {
            throw new IOException(copy + " exists. Delete it if no other command is adding a key.", e);
        }
        String name;
        try {
            try (FileChannel channel = FileChannel.open(copy, StandardOpenOption.WRITE)) {
                copyAccess(target, copy);
                name = writeWithNewKey(channel, SecretFile.read(target).stripTrailing() + "\n");
            }
            PlatformFiles.rename(copy, target);
        } catch (IOException e) {
            Files.deleteIfExists(copy);
            throw e;
        }
        PlatformFiles.flushDirectory(requireNonNull(target.toAbsolutePath().getParent()));
        return name;
    }

    /**
     * The names of the keys in a file, the newest last. They follow from the keys, not from the comments.
     *
     * @throws IOException also if the file is missing or no key file
     */
    public static Set<String> names(Path file) throws IOException {
        Set<String> names = new LinkedHashSet<>();
        parse(file, SecretFile.read(file)).forEach(key -> names.add(name(key)));
        return names;
    }

    private static void createPrivate(Path file) throws IOException {
        if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } else {
            Files.createFile(file);
        }
    }

    /** Copies the owner, group and mode of a file. Root may add a key, and the broker's user must still be able to read the file. */
    private static void copyAccess(Path from, Path to) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(to, PosixFileAttributeView.class);
        if (view != null) {
            PosixFileAttributes access = Files.readAttributes(from, PosixFileAttributes.class);
            view.setOwner(access.owner());
            view.setGroup(access.group());
            view.setPermissions(access.permissions());
        }
    }

    private static String writeWithNewKey(FileChannel file, String before) throws IOException {
        byte[] key = KeyWrap.newKey(RANDOM);
        String name = name(key);
        String content = before + "# " + name + "\n" + Base64.getEncoder().encodeToString(key) + "\n";
        Channels.newOutputStream(file).write(content.getBytes(ISO_8859_1));
        assert ThreadRules.mayBlock();
        file.force(true);
        return name;
    }

    @Override
    public Wrapped wrap(byte[] key) {
        List<byte[]> keys = keys("No master key is available. ");
        return wrapWith(keys.get(keys.size() - 1), key);
    }

    @Override
    public Wrapped wrap(byte[] key, String masterKey) {
        return wrapWith(named(masterKey).get(0), key);
    }

    private static Wrapped wrapWith(byte[] master, byte[] key) {
        return new Wrapped(name(master), Base64.getEncoder().encodeToString(KeyWrap.wrap(master, key, RANDOM)));
    }

    @Override
    public byte[] unwrap(Wrapped wrapped) {
        return named(wrapped.masterKey()).stream()
                .flatMap(key -> KeyWrap.unwrap(key, wrapped.ciphertext()).stream())
                .findFirst()
                .orElseThrow(() -> new KeyUnavailableException("The master key " + wrapped.masterKey() + " in " + file
                        + " does not fit: the wrapped key was changed."));
    }

    /** Returns the keys with this name, at least one. */
    private List<byte[]> named(String masterKey) {
        String subject = "The master key " + masterKey;
        List<byte[]> named = keys(subject + " is not available. ").stream()
                .filter(key -> name(key).equals(masterKey))
                .toList();
        if (named.isEmpty()) {
            throw new KeyUnavailableException(subject + " is missing from " + file + ".");
        }
        return named;
    }

    private List<byte[]> keys(String failure) {
        try {
            return parse(file, secrets.readWithTimeout());
        } catch (IOException e) {
            throw new KeyUnavailableException(failure + e.getMessage(), e);
        }
    }

    /** Returns the keys of a file, at least one. A message never shows a line, which may be most of a key. */
    private static List<byte[]> parse(Path file, String content) throws IOException {
        List<byte[]> keys = new ArrayList<>();
        List<String> lines = content.lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String text = lines.get(i).split("#", 2)[0].strip();
            Optional<byte[]> key = decode(text).filter(bytes -> bytes.length == KeyWrap.KEY_BYTES);
            if (key.isEmpty() && !text.isEmpty()) {
                throw new IOException("Line " + (i + 1) + " of " + file + " is no key of 32 bytes in Base64.");
            }
            key.ifPresent(keys::add);
        }
        if (keys.isEmpty()) {
            throw new IOException(file + " has no key.");
        }
        return keys;
    }

    private static Optional<byte[]> decode(String base64) {
        try {
            return Optional.of(Base64.getDecoder().decode(base64));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** The beginning of the key's SHA-256. It is stored with every wrapped key, so it must never change. */
    private static String name(byte[] key) {
        try {
            return "file:"
                    + HexFormat.of()
                            .formatHex(MessageDigest.getInstance("SHA-256").digest(key), 0, NAME_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Every JDK has SHA-256", e);
        }
    }
}
