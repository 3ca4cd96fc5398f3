/** Lets the console and the console consumer search the topics of the coordinators. */
package io.barnabas.feature.search;
