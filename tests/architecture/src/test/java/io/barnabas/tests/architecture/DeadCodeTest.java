package io.barnabas.tests.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Finds methods and fields whose name occurs only in their declaration. It misses those with a common name. */
class DeadCodeTest {
    private static final Pattern WORD = Pattern.compile("\\w+");
    /** A library may be the only caller of these. */
    private static final Pattern OVERRIDE = Pattern.compile("@Override[^(]*?(\\w+)\\(");

    private static final Pattern GENERATED = Pattern.compile("\\.common\\.message\\.|\\.Jte");
    private static final Pattern FOR_APPLICATIONS = Pattern.compile("\\.(clients|testkit)\\.");

    @Test
    void shouldUseEveryMember() throws IOException {
        // Given
        Map<String, Integer> mentions = new HashMap<>();
        try (Stream<Path> files = Files.walk(Sources.top())) {
            for (Path file : files.filter(path -> path.toString().matches(".*\\.(java|jte)"))
                    .toList()) {
                String text = Files.readString(file);
                WORD.matcher(text).results().forEach(word -> mentions.merge(word.group(), 1, Integer::sum));
                OVERRIDE.matcher(text).results().forEach(name -> mentions.merge(name.group(1), 1, Integer::sum));
            }
        }

        // When
        List<String> unused = ProductClasses.ALL.stream()
                .flatMap(type -> type.getMembers().stream())
                .filter(member -> mentions.getOrDefault(member.getName(), 0) == 1 && needsCaller(member))
                .map(JavaMember::getFullName)
                .sorted()
                .toList();

        // Then
        assertEquals(List.of(), unused);
    }

    /** Frameworks such as Picocli use members with an annotation. */
    private static boolean needsCaller(JavaMember member) {
        String owner = member.getOwner().getName();
        boolean isApi = member.getModifiers().contains(JavaModifier.PUBLIC)
                && FOR_APPLICATIONS.matcher(owner).find();
        return !isApi
                && !GENERATED.matcher(owner).find()
                && member.getAnnotations().isEmpty()
                && member.getOwner().tryGetEnumConstant(member.getName()).isEmpty();
    }
}
