"""The same loads over TLS 1.3: brokers with a certificate of their own, clients that check it."""

import platform
import subprocess
import sys

import loads
from servers import REPO, free_port

PASSWORD = "benchmark"
TCNATIVE = "2.0.86.Final"


class TlsListener:
    """A product's broker as clients of its TLS listener see it."""

    def __init__(self, product, key_store):
        self.name = product.name
        self.product = product
        self.port = free_port()
        self.broker_settings = (f"listeners=PLAINTEXT://{product.bootstrap},SSL://{self.bootstrap}\n"
                                f"ssl.keystore.location={key_store}\nssl.keystore.type=PKCS12\nssl.keystore.password={PASSWORD}\n")
        self.client_settings = {"security.protocol": "SSL", "ssl.truststore.location": key_store,
                                "ssl.truststore.type": "PKCS12", "ssl.truststore.password": PASSWORD}

    @property
    def broker(self):
        return self.product.broker

    @property
    def bootstrap(self):
        return f"127.0.0.1:{self.port}"

    def start(self, zookeeper, optional_jars):
        self.product.optional_jars = optional_jars
        self.product.write_properties(zookeeper, extra=self.broker_settings)
        self.product.start()


def make_key_store(folder):
    file = folder / "tls.p12"
    subprocess.run(["keytool", "-genkeypair", "-alias", "broker", "-keyalg", "RSA", "-dname", "CN=localhost",
                    "-ext", "SAN=ip:127.0.0.1", "-validity", "30", "-keystore", file, "-storetype", "PKCS12",
                    "-storepass", PASSWORD], check=True, capture_output=True)
    return file


def fetch_boringssl(folder):
    """The optional jars of docs/secure/tls-and-logins.md, from Maven Central."""
    processor = platform.machine().replace("aarch64", "aarch_64")
    for artifact in (f"classes:{TCNATIVE}", f"boringssl-static:{TCNATIVE}:jar:linux-{processor}"):
        subprocess.run(["mvn", "-B", "-q", "-N", "dependency:copy", f"-DoutputDirectory={folder}",
                        f"-Dartifact=io.netty:netty-tcnative-{artifact}"], cwd=REPO, check=True, stdout=sys.stderr)
    return sorted(folder.glob("netty-tcnative-*.jar"))


def run(bench, label="TLS", jars=()):
    key_store = make_key_store(bench.work)
    plain = bench.products
    bench.products = [TlsListener(product, key_store) for product in plain]
    for listener in bench.products:
        listener.start(bench.zookeeper, list(jars))
    measure(bench, plain, label, "tls")


def run_boringssl(bench):
    """Apache's broker has no choice, and uses the JDK's TLS."""
    run(bench, "TLS with BoringSSL", fetch_boringssl(bench.work))


def measure(bench, products, label, topic):
    def labelled(figures):
        return {f"{label}: {name}": value for name, value in figures.items()}

    for product in products:
        loads.create_topic(product, topic, 4)
    records = bench.options.megabytes * 1_000_000 // 1024
    bench.note(f"{label}: produce and consume 1024 B, {records} records a round")
    bench.rounds(lambda listener, _: labelled(loads.produce(listener, bench.loader, topic, "all", 1024, records)), warm_up=2)
    bench.rounds(lambda listener, _: labelled(loads.consume(listener, bench.loader, topic, 1024, records)))
    bench.warm_produce(topic, labelled)
