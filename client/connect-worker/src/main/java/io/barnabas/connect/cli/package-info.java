/** The main classes. They have the simple names of Apache's, because scripts look for those in the list of processes. */
@NullMarked
package io.barnabas.connect.cli;

import org.jspecify.annotations.NullMarked;
