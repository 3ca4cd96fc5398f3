package io.barnabas.cli;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Starts a group of options in the help. The group ends at the next option with a heading.
 *
 * <p>Picocli's {@code ArgGroup} also has headings, but it changes the parsing: a repeated option starts a new instance of its group.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.FIELD)
public @interface Heading {
    /** The title, without a colon. */
    String value();
}
