package io.barnabas.common;

/**
 * Thrown for stored data whose format has a higher version than this release knows. The data is not damaged, so the
 * caller must not repair it, and must not advise an operator to delete it.
 */
public final class NewerFormatException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates the exception.
     *
     * @param name the znode, file or object
     * @param version the version as it is stored
     */
    public NewerFormatException(Object name, long version) {
        super(name + " has format version " + version + ", which needs a newer release of Barnabas.");
    }
}
