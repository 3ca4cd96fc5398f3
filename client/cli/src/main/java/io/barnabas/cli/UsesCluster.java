package io.barnabas.cli;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a command whose {@code --bootstrap-server} and {@code --command-config} take their defaults from {@link ClusterVariables}. An action
 * is named as it is typed: {@code --delete} for an option, and {@code abort} for a subcommand.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface UsesCluster {
    /** Stands for every use of the command. */
    String ALWAYS = "*";

    /** The actions that change the cluster. */
    String[] changedBy() default {};

    /** The actions that need no broker. */
    String[] notFor() default {};
}
