package io.barnabas.common.files;

import java.net.URI;
import java.nio.file.FileSystem;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;

/** A path with slashes, the same on every operating system. It has no dots as names. */
record SimPath(FileSystem fileSystem, String text) implements Path {
    @Override
    public FileSystem getFileSystem() {
        return fileSystem;
    }

    @Override
    public boolean isAbsolute() {
        return text.startsWith("/");
    }

    @Override
    public Path getFileName() {
        return new SimPath(fileSystem, text.substring(text.lastIndexOf('/') + 1));
    }

    @Override
    public Path getParent() {
        int slash = text.lastIndexOf('/');
        return slash < 0 || text.equals("/") ? null : new SimPath(fileSystem, text.substring(0, Math.max(1, slash)));
    }

    @Override
    public Path resolve(Path other) {
        if (other.toString().isEmpty()) {
            return this;
        }
        return other.isAbsolute() ? other : new SimPath(fileSystem, (text.equals("/") ? "" : text) + "/" + other);
    }

    /** Only for a path below this one. */
    @Override
    public Path relativize(Path other) {
        return new SimPath(fileSystem, other.toString().substring(text.equals("/") ? 1 : text.length() + 1));
    }

    @Override
    public int getNameCount() {
        return names().length;
    }

    @Override
    public Path getName(int index) {
        return new SimPath(fileSystem, names()[index]);
    }

    private String[] names() {
        return text.substring(isAbsolute() ? 1 : 0).split("/", -1);
    }

    @Override
    public Path toAbsolutePath() {
        return isAbsolute() ? this : new SimPath(fileSystem, "/" + text);
    }

    /** A volume has no symbolic links. */
    @Override
    public Path toRealPath(LinkOption... options) {
        return toAbsolutePath();
    }

    @Override
    public int compareTo(Path other) {
        return text.compareTo(other.toString());
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SimPath path && fileSystem.equals(path.fileSystem) && text.equals(path.text);
    }

    /** Leaves out the file system, whose hash code differs between runs. */
    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }

    @Override
    public Path getRoot() {
        throw new UnsupportedOperationException();
    }

    @Override
    public Path subpath(int beginIndex, int endIndex) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean startsWith(Path other) {
        throw new UnsupportedOperationException();
    }

    @Override
    public boolean endsWith(Path other) {
        throw new UnsupportedOperationException();
    }

    @Override
    public Path normalize() {
        throw new UnsupportedOperationException();
    }

    @Override
    public URI toUri() {
        throw new UnsupportedOperationException();
    }

    @Override
    public WatchKey register(WatchService watcher, WatchEvent.Kind<?>[] events, WatchEvent.Modifier... modifiers) {
        throw new UnsupportedOperationException();
    }
}
