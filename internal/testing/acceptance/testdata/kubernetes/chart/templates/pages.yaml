kind: ConfigMap
apiVersion: v1
metadata:
  name: {{ printf "%s-pages" .Release.Name }}
data:
  title: {{ quote .Values.title }}
