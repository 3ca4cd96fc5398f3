/**
 * What the doctor, the console and other commands conclude from the brokers' reports. They share these
 * rules, so that they name the same problems. Like {@code metadata}, it uses no threads, clocks or sockets.
 */
@NullMarked
package io.barnabas.diagnosis;

import org.jspecify.annotations.NullMarked;
