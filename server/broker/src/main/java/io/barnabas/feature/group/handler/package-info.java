/** The handlers of consumer groups and their offsets. */
package io.barnabas.feature.group.handler;
