package io.barnabas.tests.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.MemberReferenceTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.VariableTree;
import com.sun.source.util.TreeScanner;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Finds methods and fields whose name the product's code never uses. Tests, comments and strings do not count. It
 * misses members with a common name.
 */
@Tag("slow")
class DeadCodeTest {
    private static final Pattern GENERATED = Pattern.compile("\\.common\\.message\\.|\\.Jte");
    private static final Pattern FOR_APPLICATIONS = Pattern.compile("\\.(clients|testkit)\\.");

    @Test
    void shouldUseEveryMember() throws IOException {
        // Given
        Path top = Sources.top();
        List<Path> product = Sources.mainJava().stream()
                .filter(file -> !top.relativize(file).startsWith("tests"))
                .toList();
        Names names = new Names();
        names.scan(Sources.parser(product).parse(), null);
        // Messages and templates have no Java files outside the build's output.
        ProductClasses.ALL.stream()
                .filter(DeadCodeTest::isGenerated)
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .forEach(access -> names.used.add(access.getName()));

        // When
        List<String> unused = ProductClasses.ALL.stream()
                .flatMap(type -> type.getMembers().stream())
                .filter(member -> names.isUnused(member.getName()) && needsCaller(member))
                .map(JavaMember::getFullName)
                .sorted()
                .toList();

        // Then
        assertEquals("", String.join("\n", unused), "Delete these members, or move them to the tests that use them");
    }

    /** Frameworks such as Picocli use members with an annotation. */
    private static boolean needsCaller(JavaMember member) {
        JavaClass owner = member.getOwner();
        boolean isApi = member.getModifiers().contains(JavaModifier.PUBLIC)
                && FOR_APPLICATIONS.matcher(owner.getName()).find();
        // The field of a record's component is reported through its accessor.
        boolean isComponent = owner.isRecord()
                && member instanceof JavaField
                && !member.getModifiers().contains(JavaModifier.STATIC);
        // The accessors of a record can implement a library's interface without @Override.
        boolean isForLibrary = owner.isRecord()
                && owner.getRawInterfaces().stream().anyMatch(type -> !ProductClasses.ALL.contain(type.getName()));
        return !isApi
                && !isComponent
                && !isForLibrary
                && !isGenerated(owner)
                && member.getAnnotations().isEmpty()
                && owner.tryGetEnumConstant(member.getName()).isEmpty();
    }

    private static boolean isGenerated(JavaClass type) {
        return GENERATED.matcher(type.getName()).find();
    }

    /** The names in source code. Class files would not do, because the compiler inlines constants. */
    private static final class Names extends TreeScanner<Void, Void> {
        private final Set<String> declared = new HashSet<>();
        /** It starts with the names that only the JVM uses. */
        private final Set<String> used = new HashSet<>(Set.of("<init>", "main", "serialVersionUID"));

        boolean isUnused(String name) {
            return declared.contains(name) && !used.contains(name);
        }

        @Override
        public Void visitMethod(MethodTree method, Void nothing) {
            // A library may be the only caller of a method that overrides one of its own.
            if (!method.getModifiers().toString().contains("@Override")) {
                declared.add(method.getName().toString());
            }
            return super.visitMethod(method, null);
        }

        @Override
        public Void visitVariable(VariableTree variable, Void nothing) {
            declared.add(variable.getName().toString());
            return super.visitVariable(variable, null);
        }

        @Override
        public Void visitIdentifier(IdentifierTree identifier, Void nothing) {
            used.add(identifier.getName().toString());
            return null;
        }

        @Override
        public Void visitMemberSelect(MemberSelectTree select, Void nothing) {
            used.add(select.getIdentifier().toString());
            return super.visitMemberSelect(select, null);
        }

        @Override
        public Void visitMemberReference(MemberReferenceTree reference, Void nothing) {
            used.add(reference.getName().toString());
            return super.visitMemberReference(reference, null);
        }
    }
}
