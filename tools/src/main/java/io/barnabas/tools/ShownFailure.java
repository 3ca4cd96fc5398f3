package io.barnabas.tools;

/** An exception for log lines. It has the name and text that Apache's tools print, and no stack trace. */
public final class ShownFailure extends CommandFailure {
    private static final long serialVersionUID = 1L;

    private final String shown;

    private ShownFailure(String shown) {
        super(shown);
        this.shown = shown;
    }

    public static ShownFailure of(Throwable failure) {
        return new ShownFailure(Tool.kafkaText(failure));
    }

    /** An exception of the given name and without a text. */
    public static ShownFailure named(String kafkaName) {
        return new ShownFailure(kafkaName);
    }

    @Override
    public String toString() {
        return shown;
    }
}
