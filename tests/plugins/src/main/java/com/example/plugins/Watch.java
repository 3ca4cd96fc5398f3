package com.example.plugins;

import java.util.HashMap;
import java.util.Map;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Polls values on its own thread, as reporters do, and prints those that have changed. */
final class Watch {
    private static final long INTERVAL_MS = 50;

    private final String prefix;
    private final Map<String, Supplier<Object>> values = new ConcurrentHashMap<>();
    private final Map<String, Object> printed = new HashMap<>();
    private final Timer timer = new Timer(true);

    Watch(String prefix) {
        this.prefix = prefix;
        TimerTask poll = new TimerTask() {
            @Override
            public void run() {
                values.forEach((name, value) -> printIfChanged(name, read(value)));
            }
        };
        timer.schedule(poll, INTERVAL_MS, INTERVAL_MS);
    }

    /** Apache's broker registers some gauges before it can calculate them. */
    private static Object read(Supplier<Object> value) {
        try {
            return value.get();
        } catch (RuntimeException e) {
            return e.toString();
        }
    }

    private void printIfChanged(String name, Object value) {
        if (!value.equals(printed.put(name, value))) {
            print(name + " = " + value);
        }
    }

    void add(String name, Supplier<Object> value) {
        values.put(name, value);
    }

    void remove(String name) {
        values.remove(name);
        print("removed " + name);
    }

    void print(String line) {
        System.out.println(prefix + ": " + line);
    }

    void close() {
        timer.cancel();
    }
}
