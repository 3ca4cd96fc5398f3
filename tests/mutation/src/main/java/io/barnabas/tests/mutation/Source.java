package io.barnabas.tests.mutation;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A source file of the product.
 *
 * @param module the folder of its module, such as {@code server/storage}
 * @param className the full name of its top-level class
 */
record Source(String module, String className) {
    static final Pattern PATH = Pattern.compile("(.+)/src/main/java/([\\w/]+)\\.java");

    /** @param path the path relative to the top folder. It must match {@link #PATH} */
    static Source of(String path) {
        Matcher parts = PATH.matcher(path);
        if (!parts.matches()) {
            throw new IllegalArgumentException(path);
        }
        return new Source(parts.group(1), parts.group(2).replace('/', '.'));
    }

    String path() {
        return module + "/src/main/java/" + className.replace('.', '/') + ".java";
    }

    String packageName() {
        return className.substring(0, className.lastIndexOf('.'));
    }

    String simpleName() {
        return className.substring(className.lastIndexOf('.') + 1);
    }

    /** Whether {@code name} is the name of this class or of its package, or the end of one of them. */
    boolean isNamed(String name) {
        return ("." + className).endsWith("." + name) || ("." + packageName()).endsWith("." + name);
    }
}
