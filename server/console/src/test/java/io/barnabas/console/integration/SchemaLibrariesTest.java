package io.barnabas.console.integration;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Ascii;
import io.barnabas.common.FieldFilter;
import io.barnabas.console.integration.SchemaLibraries.ChildFirstLoader;
import java.net.URL;
import org.junit.jupiter.api.Test;

class SchemaLibrariesTest {
    @Test
    void shouldPreferItsOwnGuavaToThatOfAPlugin() throws Exception {
        URL[] guava = {Ascii.class.getProtectionDomain().getCodeSource().getLocation()};

        int before = SchemaLibraries.loadedClasses();
        try (ChildFirstLoader loader = new ChildFirstLoader(guava, getClass().getClassLoader())) {
            assertSame(loader, loader.loadClass(Ascii.class.getName()).getClassLoader());
            assertTrue(SchemaLibraries.loadedClasses() > before);
            assertSame(FieldFilter.class, loader.loadClass(FieldFilter.class.getName()));
        }
    }
}
