/** Tests that build the image, and run it in a Docker engine and a Kubernetes of their own. */
package io.barnabas.tests.containers;
