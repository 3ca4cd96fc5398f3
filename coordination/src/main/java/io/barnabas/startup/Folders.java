package io.barnabas.startup;

import java.io.IOException;
import java.nio.file.Path;

/** Compares the paths that settings name. They need not exist yet. */
public final class Folders {
    private Folders() {}

    /** Whether a path is the folder or is below it, after following the links of both. */
    public static boolean isInside(Path path, Path folder) {
        return withoutLinks(path.toAbsolutePath()).startsWith(withoutLinks(folder.toAbsolutePath()));
    }

    /** Follows the links in the part of an absolute path that exists. */
    private static Path withoutLinks(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException e) {
            Path parent = path.getParent();
            Path resolved = parent == null
                    ? path
                    : withoutLinks(parent).resolve(path.getFileName()).normalize();
            // After a missing folder, ".." can lead back to a link.
            return resolved.equals(path) ? path : withoutLinks(resolved);
        }
    }
}
