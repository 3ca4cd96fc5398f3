/**
 * The commands that inspect and change a cluster: offsets, records, settings, log dirs, API versions, leaders.
 *
 * <p>Each class has the name of Apache's class. It reads its command line, calls {@link io.barnabas.clients.admin.Admin}, and
 * prints the result. No protocol message and no socket is handled here.
 */
package io.barnabas.tools.admin;
