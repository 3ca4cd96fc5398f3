/** The search box, which leads to a topic, a consumer group or a broker. */
package io.barnabas.console.search;
