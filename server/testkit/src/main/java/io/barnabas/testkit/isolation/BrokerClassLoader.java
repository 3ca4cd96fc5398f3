package io.barnabas.testkit.isolation;

import java.io.BufferedOutputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Loads the broker from a folder inside the test kit's jar. So the broker has its own versions of Netty, Jackson, SLF4J
 * and ZooKeeper, and the class path of the test has none of them. Nothing is unpacked to the disk.
 *
 * <p>All clusters of a JVM share one loader, because loading takes most of the time of the first start.
 */
public final class BrokerClassLoader extends ClassLoader {
    /** The build puts the contents of all jars here. */
    private static final String FOLDER = "META-INF/barnabas-broker/";
    /** The files do not end with .class there, so that tools which search the class path do not find them. */
    private static final String CLASS_SUFFIX = ".classdata";

    private static final String TEST_KIT = "io.barnabas.testkit.";
    private static final String RUNTIME = TEST_KIT + "runtime.";

    static {
        registerAsParallelCapable();
    }

    /** Created with the first cluster. */
    private static final class Holder {
        static final BrokerClassLoader INSTANCE = new BrokerClassLoader();
    }

    private final ClassLoader testKit = BrokerClassLoader.class.getClassLoader();
    /** The jar of the test kit, or its folder of classes. */
    private final String base;

    private final StartupClasses startup;
    /** The names of all classes so far. */
    private final Queue<String> loaded = new ConcurrentLinkedQueue<>();

    private BrokerClassLoader() {
        super("barnabas-broker", ClassLoader.getPlatformClassLoader());
        String self = BrokerClassLoader.class.getName().replace('.', '/') + ".class";
        String location = testKit.getResource(self).toString();
        base = location.substring(0, location.length() - self.length());
        try (InputStream file = open(FOLDER + StartupClasses.FILE)) {
            startup = StartupClasses.read(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        startup.loadAhead(this);
    }

    /**
     * Writes the file that makes the first start fast. The build calls this.
     *
     * @param args the folder of classes that becomes the jar, the class list, and optionally a file in which to record
     *     a new list
     */
    public static void main(String[] args) throws IOException {
        BrokerClassLoader loader = Holder.INSTANCE;
        if (args.length > 2) {
            try (ClusterRuntime cluster = newCluster()) {
                cluster.start(1, Map.of());
                cluster.createTopic("startup", 1, 1, Map.of());
            }
            Files.write(Path.of(args[2]), List.copyOf(loader.loaded));
        }
        // The list may name classes that are gone.
        List<String> names = Files.readAllLines(Path.of(args[1])).stream()
                .filter(name -> loader.read(fileOf(name)) != null)
                .toList();
        Path folder = Path.of(args[0], FOLDER);
        try (OutputStream file = new BufferedOutputStream(Files.newOutputStream(folder.resolve(StartupClasses.FILE)))) {
            StartupClasses.write(file, names, name -> loader.read(fileOf(name)));
        }
    }

    /** Creates a cluster that is not started yet. */
    public static ClusterRuntime newCluster() {
        try {
            return (ClusterRuntime) Holder.INSTANCE
                    .loadClass(RUNTIME + "EmbeddedCluster")
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("barnabas-testkit.jar is not complete", e);
        }
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (name.startsWith(TEST_KIT) && !name.startsWith(RUNTIME)) {
            return testKit.loadClass(name);
        }
        if (name.startsWith("jdk.jfr.")) {
            // Netty has events for the flight recorder. Loading the recorder takes a tenth of a second.
            throw new ClassNotFoundException(name);
        }
        return super.loadClass(name, resolve);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        byte[] bytes = startup.take(name);
        if (bytes == null) {
            bytes = read(fileOf(name));
        }
        if (bytes == null) {
            throw new ClassNotFoundException(name);
        }
        Class<?> found = defineClass(name, bytes, 0, bytes.length);
        loaded.add(name);
        return found;
    }

    private static String fileOf(String className) {
        String path = className.replace('.', '/');
        return className.startsWith(RUNTIME) ? path + ".class" : FOLDER + path + CLASS_SUFFIX;
    }

    /** Returns null if there is no such file. */
    private byte[] read(String file) {
        try (InputStream in = open(file)) {
            return in == null ? null : in.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns null if there is no such file. */
    private InputStream open(String file) throws IOException {
        try {
            return new URL(base + file).openStream();
        } catch (FileNotFoundException e) {
            return null;
        }
    }

    @Override
    protected URL findResource(String name) {
        try (InputStream in = open(FOLDER + name)) {
            return in == null ? null : new URL(base + FOLDER + name);
        } catch (IOException e) {
            return null;
        }
    }

    @Override
    protected Enumeration<URL> findResources(String name) {
        URL url = findResource(name);
        return Collections.enumeration(url == null ? List.of() : List.of(url));
    }
}
