/**
 * The interface between the broker and its features. Each subpackage is one feature, with its handlers, metrics and rules. The core names
 * none of them.
 */
package io.barnabas.feature;
