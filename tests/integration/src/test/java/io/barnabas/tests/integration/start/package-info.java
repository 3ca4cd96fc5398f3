/** The start and stop of servers: by the scripts, as services, in containers and on Windows. */
package io.barnabas.tests.integration.start;
