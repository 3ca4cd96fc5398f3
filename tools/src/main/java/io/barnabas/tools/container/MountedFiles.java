package io.barnabas.tools.container;

import io.barnabas.tools.TerseException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the files with settings that the user has put into a container. Such a file may protect a server, so it is used, or the
 * container stops.
 *
 * @param examples the folder with the unchanged files of {@code config/}. The other images' paths lead to these by links.
 */
record MountedFiles(Container container, Path examples) {
    /**
     * The user's file in the first of the places that has one.
     *
     * @param wrongPlaces where a user might also expect the file to be read
     * @throws TerseException if another of these places has other settings
     */
    Optional<Path> find(List<String> places, List<String> wrongPlaces) throws IOException {
        Optional<Path> used = first(places);
        for (String place : Stream.concat(places.stream(), wrongPlaces.stream()).toList()) {
            Path file = container.path(place);
            // Kubernetes leaves an empty file on a volume where it has once mounted one.
            if (isMounted(file) && Files.size(file) > 0 && (used.isEmpty() || Files.mismatch(file, used.get()) >= 0)) {
                throw new TerseException(file + " would have no effect, so the container does not start. "
                        + used.map(other -> "Move its content into " + other + ", which is used.")
                                .orElse("Mount it as " + places.get(0) + ", or remove it."));
            }
        }
        return used;
    }

    /** Like {@link #find}, but other files are ignored. */
    Optional<Path> first(List<String> places) throws IOException {
        for (String place : places) {
            if (isMounted(container.path(place))) {
                return Optional.of(container.path(place));
            }
        }
        return Optional.empty();
    }

    private boolean isMounted(Path file) throws IOException {
        if (Files.notExists(file)) {
            return false;
        } else if (Files.isDirectory(file)) {
            throw new TerseException(
                    file + " is a folder. Docker creates one if the file to mount is missing: correct its path.");
        } else if (!Files.isReadable(file)) {
            throw new TerseException(file + " cannot be read. Allow the container's user to read it.");
        }
        Path example = examples.resolve(file.getFileName());
        return !file.startsWith(container.path("/opt")) || !Files.exists(example) || Files.mismatch(file, example) >= 0;
    }
}
