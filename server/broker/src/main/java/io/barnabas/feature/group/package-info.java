/** Groups and their committed offsets. {@code GroupFeature} is the entry. */
package io.barnabas.feature.group;
