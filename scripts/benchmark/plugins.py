"""The same loads with a third-party authorizer: the subclass of Apache's AclAuthorizer in tests/plugins."""

import subprocess
import sys

import tls
from servers import REPO

SETTINGS = "authorizer.class.name=com.example.plugins.PrefixAuthorizer\nallow.everyone.if.no.acl.found=true\n"


def run(bench):
    subprocess.run([REPO / "bin/install-component.sh", "plugins"], check=True, stdout=sys.stderr)
    for product in bench.products:
        product.plugin_jars = [REPO / "tests/plugins/target/example-plugins.jar"]
        product.write_properties(bench.zookeeper, extra=SETTINGS)
        product.start()
    tls.measure(bench, bench.products, "with an authorizer", "authorized")
