package io.barnabas.tools;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;

/** Keeps both forms of a {@link StepwiseResult}, for tests of the parts of a command. */
public final class CapturedResult {
    private final ByteArrayOutputStream json = new ByteArrayOutputStream();
    public final StepwiseResult result;

    /** @param text receives the form for people */
    public CapturedResult(OutputStream text) {
        JsonOption option = new JsonOption();
        option.on = true;
        result = new StepwiseResult(
                option, new PrintStream(json, true, UTF_8), new PrintStream(text, true, UTF_8), false);
    }

    public static StepwiseResult ignored() {
        return new CapturedResult(OutputStream.nullOutputStream()).result;
    }

    /** Ends the result, and returns its JSON. */
    public String json() {
        result.close();
        return json.toString(UTF_8).strip();
    }
}
