import { defineConfig, defineSystem, defineWorkload, postgres } from 'dsp-harness';

const mlflow = defineSystem({
  roles: {
    db: postgres(),
    api: {
      // One uvicorn worker, which runs requests in a pool of threads.
      command: ({ listenHost, dataFolder }) => [
        'env/bin/mlflow',
        'server',
        '--host',
        listenHost,
        '--port',
        '5000',
        '--workers',
        '1',
        '--backend-store-uri',
        'postgresql+psycopg2://postgres@db/postgres',
        '--artifacts-destination',
        dataFolder,
      ],
      dependsOn: ['db'],
      environment: ({ dataFolder }) => ({
        HOME: dataFolder,
        MLFLOW_DISABLE_TELEMETRY: 'true',
        DO_NOT_TRACK: 'true',
        MLFLOW_MODEL_CATALOG_URI: '',
        MLFLOW_SERVER_ENABLE_JOB_EXECUTION: 'false',
      }),
      ports: { client: 5000 },
    },
  },
});

const api = '/api/2.0/mlflow';
const start = 1_790_000_000_000;

// MLflow has no login by default.
const training = defineWorkload({
  system: mlflow,
  keys: 'fresh',
  setUp: ({ http }) => http.post(`${api}/experiments/create`, { name: 'churn' }),
  async prepare({ http, key, data }) {
    const { run } = await http.post(`${api}/runs/create`, {
      experiment_id: data.experiment_id,
      run_name: `run-${key}`,
      start_time: start,
    });
    const model = {
      name: `model-${key}`,
      run_id: run.info.run_id,
      source: `${run.info.artifact_uri}/model`,
    };
    await http.post(`${api}/registered-models/create`, { name: model.name });
    await http.post(`${api}/model-versions/create`, model);
    return model;
  },
  actions: {
    metric: ({ http, prepared: { run_id }, id }) =>
      http.post(`${api}/runs/log-metric`, {
        run_id,
        key: 'loss',
        value: id,
        step: id,
        timestamp: start + id,
      }),
    batch: ({ http, prepared: { run_id }, id }) =>
      http.post(`${api}/runs/log-batch`, {
        run_id,
        params: [{ key: 'optimizer', value: 'adam' }],
        metrics: [{ key: 'loss', value: id, step: id, timestamp: start + id }],
        tags: [{ key: 'checkpoint', value: `${id}` }],
      }),
    finish: ({ http, prepared: { run_id }, id }) =>
      http.post(`${api}/runs/update`, { run_id, status: 'FINISHED', end_time: start + id }),
    register: ({ http, prepared }) => http.post(`${api}/model-versions/create`, prepared),
    promote: ({ http, prepared: { name } }) =>
      http.post(`${api}/registered-models/alias`, { name, alias: 'champion', version: '1' }),
    remove: ({ http, prepared: { run_id } }) => http.post(`${api}/runs/delete`, { run_id }),
    view: ({ http, prepared: { run_id } }) => http.get(`${api}/runs/get?run_id=${run_id}`),
  },
});

export default defineConfig({
  systems: { mlflow },
  workloads: { training },
  system: 'mlflow',
  workload: 'training',
  network: 'own',
  operationTimeoutMs: 10_000,
});
