package io.barnabas.common.protocol;

/** Thrown when a message does not have a version, or the version cannot represent one of its fields. */
public final class UnsupportedVersionException extends ApiException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with {@link Errors#UNSUPPORTED_VERSION}. */
    public UnsupportedVersionException(String message) {
        super(Errors.UNSUPPORTED_VERSION, message);
    }

    /** Creates the exception of generated code for a version that it cannot read. */
    public static UnsupportedVersionException onRead(String message, short version) {
        return new UnsupportedVersionException("Can't read version " + version + " of " + message);
    }

    /** Creates the exception of generated code for a version that it cannot write. */
    public static UnsupportedVersionException onWrite(String message, short version) {
        return new UnsupportedVersionException("Can't write version " + version + " of " + message);
    }

    /** Creates the exception of generated code for a field that is set, but missing in the version. */
    public static UnsupportedVersionException onField(String field, short version) {
        return new UnsupportedVersionException(
                "Version " + version + " has no place for " + field + ", which is set to other than its default");
    }
}
