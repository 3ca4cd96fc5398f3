package io.barnabas.startup;

import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The temporary folders that a service manager deletes whenever the server stops. The systemd units name them in {@link #VARIABLE}.
 *
 * @param folders the paths, separated by colons. Empty if there are none
 */
public record PrivateTmp(String folders) {
    public static final String VARIABLE = "BARNABAS_PRIVATE_TMP";

    public static PrivateTmp ofThisProcess() {
        return new PrivateTmp(System.getenv().getOrDefault(VARIABLE, ""));
    }

    /** Returns the reason not to start, if data in this directory would be deleted. The directory need not exist. */
    public Optional<String> refusal(String setting, Path dir) {
        return Stream.of(folders.split(":"))
                .filter(folder -> !folder.isEmpty() && Folders.isInside(dir, Path.of(folder)))
                .findFirst()
                .map(folder -> dir + " (" + setting + ") is inside " + folder + ", which is deleted whenever this"
                        + " service stops (" + VARIABLE + "). Set " + setting + " to a permanent folder.");
    }
}
