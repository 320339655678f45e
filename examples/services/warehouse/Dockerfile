FROM python:3.15-slim
WORKDIR /app
COPY requirements.txt .
RUN python3 -m venv .venv && .venv/bin/pip install -r requirements.txt
COPY app.py .
CMD [".venv/bin/gunicorn", "--bind=0.0.0.0:3000", "--threads=16", "--no-control-socket", "app:app"]
