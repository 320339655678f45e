/** An API with the same text in every place that reaches a configuration. */

export const awkwardText = 'a\'b"c`d${e()}\\\n*/\u2028throw 1;\r//\u001b\ud800';

export const apiWith = (text: string) => {
  const schema = {
    required: [text, '__proto__', 'choice'],
    properties: { [text]: { type: 'string', example: text }, choice: { enum: [text] } },
  };
  const parameters = ['path', 'query', 'header', 'cookie'].flatMap((place) => [
    { name: `a${text}`, in: place, required: true, example: text },
    { name: 'Idempotency-Key', in: place },
  ]);
  const operation = (type: string) => ({
    operationId: text,
    summary: text,
    parameters,
    requestBody: { content: { [type]: { schema } } },
  });
  return {
    openapi: '3.0.3',
    servers: [{ url: `/${text}` }],
    security: [{ [`h${text}`]: [], [`q${text}`]: [] }],
    paths: {
      [`/x/{id}/${text}`]: {
        post: operation(`application/a+json;${text}`),
        put: operation('application/x-www-form-urlencoded'),
        get: operation(''),
      },
    },
    components: {
      securitySchemes: {
        [`h${text}`]: { type: 'apiKey', in: 'header', name: text },
        [`q${text}`]: { type: 'apiKey', in: 'query', name: text },
      },
    },
  };
};

export const awkwardApi = apiWith(awkwardText);
