/** The layout of the servers' log files, and the limit on repeated lines. */
package io.barnabas.common.logging;
