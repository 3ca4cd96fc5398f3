package io.barnabas.tests.integration.export;

import java.util.List;
import java.util.stream.Stream;

/** The output of {@code kafka-kraft-export.sh}. Tests follow it as an operator would. */
record PrintedPlan(List<String> lines) {

    /** The lines below the heading that begins with these words. */
    List<String> section(String heading) {
        return lines.stream()
                .dropWhile(line -> !line.startsWith(heading))
                .skip(1)
                .takeWhile(line -> !line.isEmpty())
                .map(String::strip)
                .toList();
    }

    /** Applies the plan of {@code --broker} to the lines of a server.properties. Of two lines with one key, the later counts. */
    List<String> changed(List<String> settings) {
        List<String> removed = section("Remove from a copy");
        return Stream.concat(
                        settings.stream().filter(line -> !removed.contains(line.split("=", 2)[0])),
                        section("Set in that copy").stream())
                .toList();
    }
}
