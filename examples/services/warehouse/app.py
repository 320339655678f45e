"""A warehouse's stock, with Flask, SQLAlchemy and psycopg 3."""

import os

from flask import Flask, abort, request
from opentelemetry import trace
from opentelemetry.instrumentation.flask import FlaskInstrumentor
from opentelemetry.instrumentation.sqlalchemy import SQLAlchemyInstrumentor
from opentelemetry.sdk.trace import TracerProvider
from sqlalchemy import ForeignKey, create_engine
from sqlalchemy.orm import DeclarativeBase, Mapped, mapped_column, sessionmaker

FIXED = os.environ.get("FIXED") == "true"

app = Flask(__name__)
engine = create_engine(
    os.environ["DATABASE_URL"],
    pool_size=16,
    connect_args={
        "connect_timeout": 2,
        # Without it, a paused or disconnected instance holds its locks forever.
        "options": "-c idle_in_transaction_session_timeout=1000",
    },
)
Session = sessionmaker(engine)

# Adds the route and the request's traceparent to each statement. No traces are exported.
trace.set_tracer_provider(TracerProvider())
FlaskInstrumentor().instrument_app(app)
SQLAlchemyInstrumentor().instrument(engine=engine, enable_commenter=True)


class Base(DeclarativeBase):
    pass


class Product(Base):
    __tablename__ = "products"
    id: Mapped[int] = mapped_column(primary_key=True)
    name: Mapped[str]
    stock: Mapped[int]


class Movement(Base):
    __tablename__ = "movements"
    id: Mapped[int] = mapped_column(primary_key=True)
    product_id: Mapped[int] = mapped_column(ForeignKey("products.id"))
    quantity: Mapped[int]


@app.post("/products/<int:product_id>/deliveries")
def receive(product_id: int) -> tuple[dict[str, int], int]:
    return {"stock": move(product_id, request.json["quantity"])}, 201


@app.post("/products/<int:product_id>/shipments")
def ship(product_id: int) -> tuple[dict[str, int], int]:
    return {"stock": move(product_id, -request.json["quantity"])}, 201


def move(product_id: int, quantity: int) -> int:
    with Session.begin() as session:
        # The fix: lock the row, so that other requests read it only after this one's commit.
        product = session.get(Product, product_id, with_for_update=FIXED) or abort(404)
        if product.stock + quantity < 0:
            abort(409, "out of stock")
        # The bug: Python computes the sum, from a value that may have changed since it was read.
        product.stock += quantity
        session.add(Movement(product_id=product_id, quantity=quantity))
        return product.stock
