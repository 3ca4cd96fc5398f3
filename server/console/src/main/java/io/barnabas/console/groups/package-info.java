/** Consumer groups, their members and their lag, and the pages that show them. */
package io.barnabas.console.groups;
