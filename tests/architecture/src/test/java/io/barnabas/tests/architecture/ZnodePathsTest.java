package io.barnabas.tests.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that one package lists all znodes of Barnabas. */
class ZnodePathsTest {
    /** The folder in a text of a line of code. Paths of files, such as bin/barnabas, do not match. */
    private static final Pattern PATH = Pattern.compile("(?m)^[^\"*/\\n]*\".*(?<![\\w./])/barnabas\\b");

    @Test
    void shouldSpellOurFolderOnlyInTheCodecs() throws IOException {
        List<Path> others = new ArrayList<>();
        for (Path file : Sources.mainJava()) {
            if (!file.getParent().endsWith("coordination/znode")
                    && PATH.matcher(Files.readString(file)).find()) {
                others.add(file);
            }
        }
        assertEquals(List.of(), others, "Use the constants of BarnabasZNode and of the codecs");
    }
}
