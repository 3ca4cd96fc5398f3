/** The handlers of consumer groups and their offsets. */
package io.barnabas.server.handler.group;
