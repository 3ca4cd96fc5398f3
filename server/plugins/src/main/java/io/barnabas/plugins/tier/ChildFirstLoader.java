package io.barnabas.plugins.tier;

import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;

/** A class loader that searches its own class path before the broker's, so that a plugin gets its own releases of libraries. */
final class ChildFirstLoader extends URLClassLoader {
    static {
        registerAsParallelCapable();
    }

    /** @param classPath jars, folders of classes, and {@code FOLDER/*} for the jars of a folder. Missing ones are ignored */
    ChildFirstLoader(String classPath, ClassLoader parent) throws IOException {
        super("remote-storage-manager", urls(classPath), parent);
    }

    private static URL[] urls(String classPath) throws IOException {
        List<URL> urls = new ArrayList<>();
        for (String entry : classPath.split(File.pathSeparator, -1)) {
            File file = new File(entry.strip());
            File[] files = file.getName().equals("*")
                    ? file.getAbsoluteFile().getParentFile().listFiles((folder, name) -> name.matches("(?i).*\\.jar"))
                    : new File[] {file};
            if (files != null && !entry.isBlank()) {
                Arrays.sort(files);
                for (File each : files) {
                    // A symbolic link may point to another release before a class is first needed.
                    urls.add(each.getCanonicalFile().toURI().toURL());
                }
            }
        }
        return urls.toArray(URL[]::new);
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        synchronized (getClassLoadingLock(name)) {
            Class<?> loaded = findLoadedClass(name);
            try {
                return loaded == null ? findClass(name) : loaded;
            } catch (ClassNotFoundException e) {
                return getParent().loadClass(name);
            }
        }
    }

    @Override
    public URL getResource(String name) {
        URL own = findResource(name);
        return own == null ? getParent().getResource(name) : own;
    }

    @Override
    public Enumeration<URL> getResources(String name) throws IOException {
        List<URL> all = Collections.list(findResources(name));
        all.addAll(Collections.list(getParent().getResources(name)));
        return Collections.enumeration(all);
    }
}
