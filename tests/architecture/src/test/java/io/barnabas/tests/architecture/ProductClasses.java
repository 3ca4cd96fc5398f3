package io.barnabas.tests.architecture;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;

/** The compiled classes of the product. Reading them takes seconds, so all tests share them. */
final class ProductClasses {
    static final JavaClasses ALL = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .importPackages("io.barnabas", "kafka", "com.yammer");

    static {
        // A test that looks for violations would pass without classes.
        assertTrue(ALL.size() > 1000, "the classes were found: " + ALL.size());
    }

    private ProductClasses() {}

    /** The strings in a class, with its names and the constants that the compiler has inlined. */
    static List<String> strings(JavaClass type) throws IOException {
        return strings(type.getSource().orElseThrow().getUri().toURL().openStream());
    }

    /** Reads the strings of a class file's constant pool (JVMS 4.4), and closes the file. */
    static List<String> strings(InputStream classFile) throws IOException {
        List<String> strings = new ArrayList<>();
        try (DataInputStream in = new DataInputStream(new BufferedInputStream(classFile))) {
            in.skipNBytes(8); // magic number and version
            for (int slots = in.readUnsignedShort() - 1; slots > 0; slots--) {
                switch (in.readUnsignedByte()) {
                    case 1 -> strings.add(in.readUTF());
                    case 7, 8, 16, 19, 20 -> in.skipNBytes(2);
                    case 15 -> in.skipNBytes(3);
                    case 5, 6 -> {
                        in.skipNBytes(8);
                        slots--; // A long or a double takes two slots.
                    }
                    default -> in.skipNBytes(4);
                }
            }
        }
        return strings;
    }
}
