package io.barnabas.tests.architecture;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.stream.Stream;

/** Reaches members that are not public, so that the product needs no API for its references. */
final class Internals {
    private Internals() {}

    /** The field of an object, or the static field of a class. */
    static Field field(Object owner, String name) throws ReflectiveOperationException {
        Field field = classOf(owner).getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    static Object get(Object owner, String name) throws ReflectiveOperationException {
        return field(owner, name).get(owner);
    }

    /** Calls the method of an object, or the static method of a class. */
    static Object call(Object owner, String name, Object... arguments) throws ReflectiveOperationException {
        Stream<Method> named = Stream.of(classOf(owner).getDeclaredMethods())
                .filter(method -> method.getName().equals(name));
        return find(named, name, arguments).invoke(owner, arguments);
    }

    static Object create(String className, Object... arguments) throws ReflectiveOperationException {
        Stream<Constructor<?>> constructors = Stream.of(Class.forName(className).getDeclaredConstructors());
        return find(constructors, className, arguments).newInstance(arguments);
    }

    private static <T extends Executable> T find(Stream<T> candidates, String name, Object[] arguments)
            throws NoSuchMethodException {
        T found = candidates
                .filter(each -> each.getParameterCount() == arguments.length)
                .findFirst()
                .orElseThrow(() -> new NoSuchMethodException(name + " with " + arguments.length + " parameters"));
        found.setAccessible(true);
        return found;
    }

    private static Class<?> classOf(Object owner) {
        return owner instanceof Class<?> type ? type : owner.getClass();
    }
}
