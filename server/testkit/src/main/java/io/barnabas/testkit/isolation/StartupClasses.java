package io.barnabas.testkit.isolation;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The 1,500 classes that every cluster needs, in one file. To find each of them in the jar takes three tenths of a second
 * more. A second thread loads them while the first one starts ZooKeeper.
 */
final class StartupClasses {
    static final String FILE = "startup.classes";

    private static final int BUFFER_BYTES = 64 * 1024;

    /** In the order of their use. */
    private final List<String> names = new ArrayList<>();
    /** By name. A class is removed when it is loaded. */
    private final Map<String, byte[]> bytecode = new ConcurrentHashMap<>();

    private StartupClasses() {}

    /** @param file null until the build has created it */
    static StartupClasses read(InputStream file) throws IOException {
        StartupClasses classes = new StartupClasses();
        if (file != null) {
            DataInputStream in = new DataInputStream(new BufferedInputStream(file, BUFFER_BYTES));
            for (int remaining = in.readInt(); remaining > 0; remaining--) {
                String name = in.readUTF();
                classes.names.add(name);
                classes.bytecode.put(name, in.readNBytes(in.readInt()));
            }
        }
        return classes;
    }

    static void write(OutputStream file, List<String> names, Function<String, byte[]> bytecode) throws IOException {
        DataOutputStream out = new DataOutputStream(file);
        out.writeInt(names.size());
        for (String name : names) {
            byte[] bytes = bytecode.apply(name);
            out.writeUTF(name);
            out.writeInt(bytes.length);
            out.write(bytes);
        }
        out.flush();
    }

    /** Returns the bytecode of a class once, null if it is not here. */
    byte[] take(String name) {
        return bytecode.remove(name);
    }

    /** Loads the classes in a thread of its own, which ends with the last one. */
    void loadAhead(ClassLoader loader) {
        Thread thread = new Thread(() -> names.forEach(name -> load(name, loader)), "barnabas-class-loader");
        thread.setDaemon(true);
        thread.start();
    }

    private static void load(String name, ClassLoader loader) {
        try {
            loader.loadClass(name);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }
}
