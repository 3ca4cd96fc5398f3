package io.barnabas.tests.architecture;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;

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
}
